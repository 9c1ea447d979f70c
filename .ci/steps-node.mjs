// node .ci/steps-node.mjs FILE: prints the checks in a step-runner module and then each one's verdict, one per line.
// `cargo run -p step-runner --example verdicts` prints the same lines from native code, and CI compares the two.
import { moduleOf } from './labs-node.mjs';

const send = moduleOf(process.argv[2]);
const list = send({ op: 'checks' });
console.log(list);
for (const check of JSON.parse(list).checks) console.log(send({ op: 'run', ...check }));
