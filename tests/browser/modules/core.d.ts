type Core = typeof import('../../../theme/js/entries/core.js');

/** Tests reach the core bundle's exports through the global that other bundles link to. */
interface DsrGlobal extends Core {}
