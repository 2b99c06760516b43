/** Tests that every implementation of `MeshTransport` must pass. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type {
  MeshBounds,
  MeshHandler,
  MeshRequest,
  MeshResponse,
  MeshTransport,
} from "../base/ports.ts";
import { meshUrl } from "../mesh/wire/protocol.ts";

export interface MeshPair {
  readonly alice: MeshTransport;
  readonly bob: MeshTransport;
  /** A base URL at which no server listens. */
  readonly unusedUrl: string;
  stop(): Promise<void>;
}

/** Enough time on a busy machine. */
const longBounds: MeshBounds = { deadlineMs: 20_000, maxBodyBytes: 4 * 1024 * 1024 };
const shortBounds: MeshBounds = { ...longBounds, deadlineMs: 50 };

export function meshAcceptance(name: string, open: () => Promise<MeshPair>): void {
  describe(`${name} as a mesh`, () => {
    let pair: MeshPair;
    beforeAll(async () => {
      pair = await open();
    });
    afterAll(() => pair.stop());

    const askBob = async (
      handler: MeshHandler,
      request: Partial<MeshRequest>,
      bounds = longBounds,
    ) => {
      const cancel = pair.bob.serve(handler);
      const outcome = await pair.alice.send(bobsUrl(), { ...plainRequest, ...request }, bounds);
      cancel();
      return outcome;
    };
    const bobsUrl = (): string => meshUrl(pair.bob.address());

    test("bob gets alice's request unchanged: method, escapes, query, names in any script, bytes", async () => {
      const received: MeshRequest[] = [];
      const headers = [
        ["x-nara-name", "zoë-日本"],
        ["x-nara-timestamp", "1700000000000"],
        ["x-nara-signature", "AAAA+/=="],
      ] as const;
      await askBob(
        async (request) => {
          received.push(request);
          return responseWith(200);
        },
        {
          method: "POST",
          target: "/a%20b//c?target=caf%C3%A9+%26&asked=x,y",
          headers: new Map(headers),
          body: allBytes,
        },
      );
      expect(received).toHaveLength(1);
      expect(received[0]).toMatchObject({
        method: "POST",
        target: "/a%20b//c?target=caf%C3%A9+%26&asked=x,y",
      });
      for (const [name, value] of headers) expect(received[0]?.headers.get(name)).toBe(value);
      expect(Buffer.compare(received[0]?.body ?? new Uint8Array(), allBytes)).toBe(0);
    });

    test("alice gets bob's answer unchanged: status, headers, bytes", async () => {
      const headers = [
        ["content-type", "application/json; charset=utf-8"],
        ["x-nara-name", "zoë-日本"],
        ["x-nara-signature", "BBBB+/=="],
      ] as const;
      const outcome = await askBob(async () => responseWith(403, allBytes, headers), {});
      expect(outcome.ok && outcome.value.status).toBe(403);
      for (const [name, value] of headers) {
        expect(outcome.ok && outcome.value.headers.get(name)).toBe(value);
      }
      expect(outcome.ok && Buffer.compare(outcome.value.body, allBytes)).toBe(0);
    });

    test("a redirect is returned and not followed", async () => {
      const targets: string[] = [];
      const outcome = await askBob(
        async ({ target }) => {
          targets.push(target);
          return responseWith(307, new Uint8Array(), [["location", "/elsewhere"]]);
        },
        { target: "//ping" },
      );
      expect(outcome).toMatchObject({ ok: true, value: { status: 307 } });
      expect(outcome.ok && outcome.value.headers.get("location")).toBe("/elsewhere");
      expect(targets).toEqual(["//ping"]);
    });

    test("bodies of several megabytes arrive in both directions", async () => {
      const large = new Uint8Array(2 * 1024 * 1024).map((_, index) => index % 251);
      const outcome = await askBob(async ({ body }) => responseWith(200, body), {
        method: "POST",
        body: large,
      });
      expect(outcome.ok && Buffer.compare(outcome.value.body, large)).toBe(0);
    });

    test("many long bodies can be sent one after the other", async () => {
      const large = new Uint8Array(1024 * 1024).fill(7);
      for (let round = 0; round < 4; round++) {
        const outcomes = await Promise.all(
          [0, 1, 2].map(() =>
            askBob(async ({ body }) => responseWith(200, body), { method: "POST", body: large }),
          ),
        );
        expect(outcomes.map((response) => response.ok && response.value.body.length)).toEqual(
          outcomes.map(() => large.length),
        );
      }
    });

    test("of many requests at the same time, each gets its own answer, in any order", async () => {
      const waiting: (() => void)[] = [];
      const cancel = pair.bob.serve(
        ({ target }) =>
          new Promise((resolve) => {
            waiting.push(() => resolve(responseWith(200, Buffer.from(target))));
            if (waiting.length === 20) for (const answer of waiting.reverse()) answer();
          }),
      );
      const targets = Array.from({ length: 20 }, (_, index) => `/n?i=${index}`);
      const answers = await Promise.all(
        targets.map((target) =>
          pair.alice.send(bobsUrl(), { ...plainRequest, target }, longBounds),
        ),
      );
      cancel();
      expect(
        answers.map((response) => response.ok && Buffer.from(response.value.body).toString()),
      ).toEqual(targets);
    });

    test("a nara can send a request back before it answers", async () => {
      const stopAlice = pair.alice.serve(async () => responseWith(200, Buffer.from("yes, alice")));
      const outcome = await askBob(async () => {
        const back = await pair.bob.send(meshUrl(pair.alice.address()), plainRequest, longBounds);
        return back.ok ? back.value : responseWith(500);
      }, {});
      stopAlice();
      expect(outcome.ok && Buffer.from(outcome.value.body).toString()).toBe("yes, alice");
    });

    test("a URL without a server and an invalid URL are unreachable", async () => {
      for (const url of [pair.unusedUrl, "http://fd7a::1", "nowhere"]) {
        const outcome = await pair.alice.send(url, plainRequest, longBounds);
        expect(outcome, url).toMatchObject({ ok: false, refusal: { type: "unreachable" } });
      }
    });

    test("an answer that is too large is refused, and the next answer arrives", async () => {
      const bounds = { ...longBounds, maxBodyBytes: 1000 };
      const tooMuch = await askBob(async () => responseWith(200, new Uint8Array(1001)), {}, bounds);
      expect(tooMuch).toMatchObject({ ok: false, refusal: { type: "too_large" } });
      const enough = await askBob(async () => responseWith(200, new Uint8Array(1000)), {}, bounds);
      expect(enough).toMatchObject({ ok: true, value: { status: 200 } });
    });

    test("a nara that never answers causes a timeout, and the next request is answered", async () => {
      const never = askBob(() => new Promise<MeshResponse>(() => {}), {}, shortBounds);
      expect(await never).toMatchObject({ ok: false, refusal: { type: "timeout" } });
      expect(await askBob(async () => responseWith(200), {})).toMatchObject({ ok: true });
    });
  });
}

const plainRequest: MeshRequest = {
  method: "GET",
  target: "/ping",
  headers: new Map(),
  body: new Uint8Array(),
};

const allBytes = Uint8Array.from({ length: 256 }, (_, byte) => byte);

const responseWith = (
  status: number,
  body: Uint8Array = new Uint8Array(),
  headers: readonly (readonly [string, string])[] = [],
): MeshResponse => ({ status, headers: new Map(headers), body });
