/** The variable through which a script reports a long loop's line and iteration count. See `reportLoops`. */
export const loopListenerName = 'ǂonLoop'
