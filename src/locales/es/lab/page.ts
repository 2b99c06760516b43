import type * as english from "../../en/lab/page.ts";

export const page: typeof english.page = { title: "laboratorio nara" };
