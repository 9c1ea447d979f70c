/** What a step with real libraries adds to its data. See `Libraries::page_data`. */
interface StepLibraries {
  models: { name: string; source: string; isTested: boolean }[];
  /** The settings as the tested library takes them, with `{CONSTANT}` for each value. */
  syntax: string;
  /** The sentences of the cost, and the defaults' figures. Only the simulator reads them. */
  price: object;
  defaults: object;
}
