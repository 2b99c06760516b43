import decodeQR from "qr/decode.js";
import { expect, test } from "vitest";
import { banner } from "./banner.ts";

const server = { url: "http://localhost:8080/", plazaAddresses: [], residents: [], webApis: [] };

/** Reads the QR code in a text, as a camera sees it on a dark terminal. */
function scan(text: string): string {
  const lines = text.split("\n").filter((line) => /[█▀▄]/.test(line));
  const rows = lines.flatMap((line) =>
    ["█▀", "█▄"].map((bright) => [...line].map((half) => (bright.includes(half) ? 255 : 0))),
  );
  const fourTimes = <Item>(item: Item): Item[] => [item, item, item, item];
  const pixels = rows.flatMap(fourTimes).map((row) => row.flatMap(fourTimes));
  const data = Uint8Array.from(pixels.flat().flatMap((grey) => [grey, grey, grey, 255]));
  return decodeQR({ width: pixels[0]!.length, height: pixels.length, data });
}

test("with --lan, the banner has the address for phones, its QR code, and what needs HTTPS", () => {
  const text = banner(server, {
    host: "0.0.0.0",
    publicUrl: [],
    origin: [],
    lanAddresses: ["192.168.1.20", "10.0.0.7"],
  });
  expect(text).toMatch(/open http:\/\/192\.168\.1\.20:8080\/\n.*try http:\/\/10\.0\.0\.7:8080\//);
  expect(text).toContain("on all networks");
  expect(scan(text)).toBe("http://192.168.1.20:8080/");
  expect(text).toMatch(/Installing the app.* need HTTPS/);
});
