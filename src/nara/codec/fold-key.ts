/**
 * Converts a JSON key to the form in which Go compares it with ASCII field names: the case does not
 * matter, and the long s and the Kelvin sign equal s and k (docs/reference/protocol/events-and-ledger.md,
 * Traps).
 */
export const foldKey = (key: string): string => key.toLowerCase().replaceAll("\u017f", "s");
