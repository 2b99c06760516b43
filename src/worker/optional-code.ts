/**
 * Code that most naras never need. The worker loads it on first use. It is one file, because the bundler
 * would move the code that two such files share out of the worker, which then starts later.
 */
export { createWebApi } from "../nara/web-api/web-api.ts";
export { packNara, unpackNara } from "./moving/parcel.ts";
