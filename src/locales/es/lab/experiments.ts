import type * as english from "../../en/lab/experiments.ts";

export const experiments: typeof english.experiments = { title: "Experimentos" };
