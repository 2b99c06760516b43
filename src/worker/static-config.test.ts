import { expect, test } from "vitest";
import { fetchPlazaOfConfig } from "./static-config.ts";

const url = new URL("https://pages.example/nara/config.json");
const read = (body: string, status = 200) =>
  fetchPlazaOfConfig(url, async () => new Response(body, { status }));

test("the file names the broker", async () => {
  expect(await read('{"plaza": "wss://b.example"}')).toEqual({
    ok: true,
    value: "wss://b.example",
  });
});

test("a file that is missing or wrong is refused with the reason", async () => {
  const refusal = (text: string) => ({ ok: false, refusal: expect.stringContaining(text) });
  expect(await read("<html>", 404)).toEqual(refusal("config.json was answered with 404"));
  expect(await read("<html>")).toEqual(refusal("could not be read"));
  expect(await read('{"broker": "wss://b.example"}')).toEqual(refusal('must look like {"plaza"'));
  expect(await fetchPlazaOfConfig(url, () => Promise.reject(new Error("offline")))).toEqual(
    refusal("offline"),
  );
});
