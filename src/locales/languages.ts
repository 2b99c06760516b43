/** The supported languages. */
export type Language = "en" | "es";
