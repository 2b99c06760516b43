import { expect, test } from "vitest";
import { appHeaders } from "../../shared/app-headers.ts";
import { findBlockingDirective } from "./security-policy.ts";

const [https, wss] = ["https://www.nara.example", "wss://www.nara.example"];

test.each([
  [String(appHeaders("hash")["content-security-policy"]), undefined],
  ["frame-ancestors 'none'", undefined],
  ["default-src *", undefined],
  ["default-src https: wss:", undefined],
  ["default-src http: ws:", undefined],
  ["default-src https:; connect-src 'self'", undefined],
  ["connect-src *.nara.example wss://*.nara.example:443", undefined],
  ["default-src https:", `${wss}/mqtt`],
  ["Default-Src\tHTTPS:", `${wss}/mqtt`],
  [`default-src 'self'; connect-src ${https}`, `${wss}/mqtt`],
  ["connect-src www.nara.example", `${wss}/mqtt`],
  [`connect-src https: ${wss}:8443 ${wss}.evil.example`, `${wss}/mqtt`],
  [`connect-src https: ${wss}/mqtt`, `${wss}/tunnel`],
  ["connect-src wss:", `${https}/`],
  ["script-src 'self'; worker-src 'none'", `${https}/nara-worker.js`],
  ["default-src 'self'; script-src", `${https}/assets/`],
])("the policy %j blocks %s", (policy, url) => {
  expect(findBlockingDirective(policy, https)?.url.href).toBe(url);
});

test.each(["sandbox", "require-trusted-types-for 'script'", "script-src 'self' 'strict-dynamic'"])(
  "%s blocks the app, although it allows its URLs",
  (policy) => {
    expect(findBlockingDirective(policy, "https://nara.example")?.directive).toBe(policy);
  },
);
