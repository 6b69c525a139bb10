// What build.mjs fills in.

/** The keywords of NSPL, with spaces between them. */
declare const KEYWORDS: string;
/** The path of the worker that lays graphs out. */
declare const LAYOUT_WORKER: string;
