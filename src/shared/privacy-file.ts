/** The page about what a server knows, which the build renders from docs/reference/privacy.md. */
export const privacyFile = "privacy.html";
