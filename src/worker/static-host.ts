/** Whether this page is on a static host, which has neither a plaza nor a relay (docs/how-to/hosting.md). */

/** The plaza for such a page. It is chosen when the page is built; "" for pages on a nara server. */
export const plazaOfStaticPage: string = import.meta.env.VITE_PLAZA_URL ?? "";

/** Whether the page has a nara server, which also answers the requests of other websites. */
export const hasServer: boolean = plazaOfStaticPage === "";
