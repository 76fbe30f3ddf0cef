/** After so long without an event, in ms, a loop in somebody's own scenario may be one that does not end. */
export const patience = (): number => Number(process.env['PEERLAB_PATIENCE'] ?? 10_000)
