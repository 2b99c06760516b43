/**
 * What the server stores and returns in place of the wrapped soul of an erased nara, so that its recovery
 * cookie, link and passkeys can say what has happened.
 */
export const erasedMarker = "erased";
