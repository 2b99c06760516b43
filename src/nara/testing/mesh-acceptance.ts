/** The contract tests that every implementation of `MeshTransport` must pass. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type {
  MeshHandler,
  MeshRequest,
  MeshRequestLimits,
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

/** The timeout is generous, so that the tests pass on a loaded machine. */
const longLimits: MeshRequestLimits = { deadlineMs: 20_000, maxBodyBytes: 4 * 1024 * 1024 };
const shortLimits: MeshRequestLimits = { ...longLimits, deadlineMs: 50 };

export function meshAcceptance(name: string, open: () => Promise<MeshPair>): void {
  describe(`${name} as a mesh`, () => {
    let pair: MeshPair;
    beforeAll(async () => {
      pair = await open();
    });
    afterAll(() => pair.stop());

    const requestFromBob = async (
      handler: MeshHandler,
      request: Partial<MeshRequest>,
      limits = longLimits,
    ) => {
      const cancel = pair.bob.serve(handler);
      const result = await pair.alice.send(bobsUrl(), { ...plainRequest, ...request }, limits);
      cancel();
      return result;
    };
    const bobsUrl = (): string => meshUrl(pair.bob.address() ?? "");

    test("bob gets alice's request unchanged: method, escapes, query, names in any script, bytes", async () => {
      const received: MeshRequest[] = [];
      const headers = [
        ["x-nara-name", "zoë-日本"],
        ["x-nara-timestamp", "1700000000000"],
        ["x-nara-signature", "AAAA+/=="],
      ] as const;
      await requestFromBob(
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

    test("alice gets bob's response unchanged: status, headers, bytes", async () => {
      const headers = [
        ["content-type", "application/json; charset=utf-8"],
        ["x-nara-name", "zoë-日本"],
        ["x-nara-signature", "BBBB+/=="],
      ] as const;
      const result = await requestFromBob(async () => responseWith(403, allBytes, headers), {});
      expect(result.ok && result.value.status).toBe(403);
      for (const [name, value] of headers) {
        expect(result.ok && result.value.headers.get(name)).toBe(value);
      }
      expect(result.ok && Buffer.compare(result.value.body, allBytes)).toBe(0);
    });

    test("a redirect is returned and not followed", async () => {
      const targets: string[] = [];
      const result = await requestFromBob(
        async ({ target }) => {
          targets.push(target);
          return responseWith(307, new Uint8Array(), [["location", "/elsewhere"]]);
        },
        { target: "//ping" },
      );
      expect(result).toMatchObject({ ok: true, value: { status: 307 } });
      expect(result.ok && result.value.headers.get("location")).toBe("/elsewhere");
      expect(targets).toEqual(["//ping"]);
    });

    test("bodies of several megabytes arrive in both directions", async () => {
      const large = new Uint8Array(2 * 1024 * 1024).map((_, index) => index % 251);
      const result = await requestFromBob(async ({ body }) => responseWith(200, body), {
        method: "POST",
        body: large,
      });
      expect(result.ok && Buffer.compare(result.value.body, large)).toBe(0);
    });

    test("many long bodies can be sent one after the other", async () => {
      const large = new Uint8Array(1024 * 1024).fill(7);
      for (let round = 0; round < 4; round++) {
        const results = await Promise.all(
          [0, 1, 2].map(() =>
            requestFromBob(async ({ body }) => responseWith(200, body), {
              method: "POST",
              body: large,
            }),
          ),
        );
        expect(results.map((response) => response.ok && response.value.body.length)).toEqual(
          results.map(() => large.length),
        );
      }
    });

    test("each of many concurrent requests gets its own response, in any order", async () => {
      const waiting: (() => void)[] = [];
      const cancel = pair.bob.serve(
        ({ target }) =>
          new Promise((resolve) => {
            waiting.push(() => resolve(responseWith(200, Buffer.from(target))));
            if (waiting.length === 20) for (const respond of waiting.reverse()) respond();
          }),
      );
      const targets = Array.from({ length: 20 }, (_, index) => `/n?i=${index}`);
      const responses = await Promise.all(
        targets.map((target) =>
          pair.alice.send(bobsUrl(), { ...plainRequest, target }, longLimits),
        ),
      );
      cancel();
      expect(
        responses.map((response) => response.ok && Buffer.from(response.value.body).toString()),
      ).toEqual(targets);
    });

    test("a nara can send a request back before it responds", async () => {
      const stopAlice = pair.alice.serve(async () => responseWith(200, Buffer.from("yes, alice")));
      const result = await requestFromBob(async () => {
        const back = await pair.bob.send(
          meshUrl(pair.alice.address() ?? ""),
          plainRequest,
          longLimits,
        );
        return back.ok ? back.value : responseWith(500);
      }, {});
      stopAlice();
      expect(result.ok && Buffer.from(result.value.body).toString()).toBe("yes, alice");
    });

    test("a URL without a server and an invalid URL are unreachable", async () => {
      for (const url of [pair.unusedUrl, "http://fd7a::1", "nowhere"]) {
        const result = await pair.alice.send(url, plainRequest, longLimits);
        expect(result, url).toMatchObject({ ok: false, error: { type: "unreachable" } });
      }
    });

    test("an oversized response is rejected, and the next request succeeds", async () => {
      const limits = { ...longLimits, maxBodyBytes: 1000 };
      const tooMuch = await requestFromBob(
        async () => responseWith(200, new Uint8Array(1001)),
        {},
        limits,
      );
      expect(tooMuch).toMatchObject({ ok: false, error: { type: "too_large" } });
      const enough = await requestFromBob(
        async () => responseWith(200, new Uint8Array(1000)),
        {},
        limits,
      );
      expect(enough).toMatchObject({ ok: true, value: { status: 200 } });
    });

    test("a request without a response times out, and the next request succeeds", async () => {
      const never = requestFromBob(() => new Promise<MeshResponse>(() => {}), {}, shortLimits);
      expect(await never).toMatchObject({ ok: false, error: { type: "timeout" } });
      expect(await requestFromBob(async () => responseWith(200), {})).toMatchObject({ ok: true });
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
