import { expect, test } from "vitest";
import type { EmbeddedNara } from "../../app/view/view.ts";
import { badgeSvg } from "./badge.ts";

const alice = {
  name: "alice",
  id: "",
  aura: { primary: "#2FB5A0", secondary: "#0E6E8C" },
  personality: { agreeableness: 50, sociability: 50, chill: 50 },
  clout: -1.5,
} as EmbeddedNara;

test("unknown clout is not shown as zero", () => {
  expect(badgeSvg(alice)).toContain(">clout −1.5</text>");
  expect(badgeSvg({ ...alice, clout: 0 })).toContain(">clout 0</text>");
  expect(badgeSvg({ ...alice, clout: undefined })).toContain(">clout ?</text>");
});

test("a name or an aura cannot add markup", () => {
  const aura = { primary: '"/><b>', secondary: "url(https://nara.example)" };
  expect(badgeSvg({ ...alice, name: "<b>", aura })).not.toMatch(/<b>|nara\.example/);
});
