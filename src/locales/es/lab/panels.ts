import type * as english from "../../en/lab/panels.ts";

export const panels: typeof english.panels = { title: "Eventos" };
