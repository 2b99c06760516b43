/**
 * Where a visitor can get a nara. A lab that is built with the app links to that app. A standalone
 * lab has no link, unless `VITE_APP_URL` was set for its build. The app refuses to be framed, so
 * the link needs `target="_blank"`.
 */
export const appUrl: string | undefined = import.meta.env.VITE_APP_URL || undefined;
