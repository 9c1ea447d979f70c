// Enhances the primers' figures, which are complete stills without it.
import { enhanceCurve } from './curve.js';
import { all } from './dom.js';
import { quorums } from './quorums.js';
import { ring } from './ring.js';
import { enhanceTimeline } from './timeline.js';
import { enhanceToy } from './toy.js';

all(document, '.interactive[data-curve]').forEach(enhanceCurve);
all(document, '.interactive[data-timeline]').forEach(enhanceTimeline);
for (const panel of all(document, '[data-toy=quorums]')) enhanceToy(panel, quorums);
for (const panel of all(document, '[data-toy=ring]')) enhanceToy(panel, ring);
