export const page = { title: "nara lab" };
