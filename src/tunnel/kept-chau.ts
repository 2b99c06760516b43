/**
 * A nara leaves a chau with its relay, which publishes it if the nara disappears (docs/reference/tunnel.md §5).
 */

/** The target of the request. Its body is a chau event, or empty to withdraw the earlier one. */
export const keptChauPath = "/chau";
