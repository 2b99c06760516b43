import { expect, onTestFinished, test, vi } from "vitest";
import { answerOembed } from "./oembed.ts";

const ask = (query: Readonly<Record<string, string>>): Response =>
  answerOembed(new URLSearchParams(query), "https://nara.example");

test("an editor learns how to embed the nara behind a link", async () => {
  const answer = ask({ url: "https://nara.example/nara/r%C3%ADo-7?from=chat" });
  expect(answer.headers.get("content-type")).toBe("application/json");
  expect(await answer.json()).toMatchObject({
    ...{ version: "1.0", type: "rich", title: "río-7", width: 320, height: 240 },
    html: expect.stringMatching(
      /^<iframe src="https:\/\/nara\.example\/embed\/r%C3%ADo-7" [^<>]*><\/iframe>$/,
    ),
    thumbnail_url: "https://nara.example/card/r%C3%ADo-7.png",
  });
});

test("the frame is not larger than the editor allows", async () => {
  const url = "https://nara.example/nara/alice";
  const small = await ask({ url, maxwidth: "280", maxheight: "200" }).json();
  expect(small).toMatchObject({ width: 280, height: 200 });
  expect(small.html).toContain('width="280" height="200"');
  const any = await ask({ url, maxwidth: '9" onload="x', maxheight: "-1" }).json();
  expect(any).toMatchObject({ width: 320, height: 240 });
  expect(any.html).not.toContain("onload");
});

test("an address of another host is not parsed, because a long host name takes 150 ms", () => {
  const canParse = vi.spyOn(URL, "canParse");
  onTestFinished(() => canParse.mockRestore());
  for (const start of ["http://", "https://nara.example.", "https://nara.example@"]) {
    expect(ask({ url: `${start}xn--${"a".repeat(10_000)}/nara/alice` }).status).toBe(404);
  }
  expect(canParse).not.toHaveBeenCalled();
  expect(ask({ url: "HTTP://Nara.Example/nara/alice" }).status).toBe(200);
});

test("only pages of naras on this server can be embedded", () => {
  for (const url of [
    "",
    "nonsense",
    "javascript:alert(1)",
    "https://other.example/nara/alice",
    "https://nara.example/",
    "https://nara.example/nara/alice/game",
    "https://nara.example/nara/%22%3E%3Cscript%3E",
  ]) {
    expect([url, ask({ url }).status]).toEqual([url, 404]);
  }
  expect(ask({ url: "https://nara.example/nara/alice", format: "xml" }).status).toBe(501);
});
