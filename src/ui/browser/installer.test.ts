import { expect, test } from "vitest";
import { isInAppBrowser, isInstalledWebKitApp } from "./installer.ts";

const ios = "Mozilla/5.0 (iPhone; CPU iPhone OS 18_1 like Mac OS X) AppleWebKit/605.1.15";
const android = (mark = "") =>
  `Mozilla/5.0 (Linux; Android 14; K${mark}) AppleWebKit/537.36 Chrome/131.0.0.0 Mobile Safari/537.36`;

test.each([
  `${ios} Mobile/15E148`,
  `${ios} Mobile/15E148 Safari/604.1 Instagram 360.0.0.30.88`,
  `${ios} Mobile/15E148 Safari/604.1 [FBAN/FBIOS;FBAV/490.0]`,
  `${ios} Mobile/15E148 Safari/604.1 musical_ly_37.5.0`,
  android("; wv"),
])("%s is an in-app browser", (userAgent) => {
  expect(isInAppBrowser(userAgent)).toBe(true);
});

test.each([
  `${ios} Version/18.1 Mobile/15E148 Safari/604.1`,
  `${ios} CriOS/131.0.6778.73 Mobile/15E148 Safari/604.1`,
  android(),
  "Mozilla/5.0 (Android 14; Mobile; rv:133.0) Gecko/133.0 Firefox/133.0",
])("%s is a real browser", (userAgent) => {
  expect(isInAppBrowser(userAgent)).toBe(false);
});

test.each([
  [{ standalone: true }, false, true],
  [{ standalone: false }, true, true],
  [{ standalone: false }, false, false],
  [{}, true, false],
])(
  "with %j and the media query %s, being Apple's installed app is %s",
  (navigator, matches, is) => {
    const page = { navigator, matchMedia: () => ({ matches }) };
    expect(isInstalledWebKitApp(page as unknown as Window)).toBe(is);
  },
);
