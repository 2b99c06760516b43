/** Contract tests for the `Plaza` port. The test file of each adapter runs them. */
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { errorText } from "../../nara/base/failure.ts";
import type { Plaza, PlazaClosed, PlazaFrame, PlazaLink } from "../../nara/base/ports.ts";
import { connectionErrors } from "../../shared/connection-errors.ts";

/** A message that the broker received. */
export interface ReceivedMessage {
  readonly clientId: string;
  readonly topic: string;
  readonly payload: Uint8Array;
  readonly qos: number;
  readonly retain: boolean;
}

/** Lets a test inspect and control the broker. */
export interface BrokerControls {
  /** Returns all messages that clients have published, oldest first. */
  seen(): readonly ReceivedMessage[];
  /**
   * Returns whether the client has a persistent session, or undefined if the client is not
   * connected.
   */
  hasPersistentSession(clientId: string): boolean | undefined;
  /** Publishes a retained message. */
  retain(topic: string, payload: Uint8Array): Promise<void>;
  /** Closes a client's connection without DISCONNECT. */
  cut(clientId: string): void;
  stop(): Promise<void>;
}

/** The fixture of one test: a fresh broker and the adapter under test. */
export interface PlazaFixture extends BrokerControls {
  readonly plaza: Plaza;
  /** The adapter, configured with an address on which nothing listens. */
  readonly unreachable: Plaza;
  /** The adapter, configured with a broker that rejects its credentials. */
  readonly rejecting: Plaza;
  /** True if several connections may use the same client id, as on a nara server. */
  readonly sharesNames?: boolean;
}

/** A connection, with a record of all its callbacks. */
interface RecordedConnection {
  readonly link: PlazaLink;
  readonly opened: Promise<void>;
  readonly closed: Promise<PlazaClosed>;
  readonly frames: PlazaFrame[];
  readonly closings: PlazaClosed[];
  /** Resolves with the first frame on this topic, even if it has already arrived. */
  frame(topic: string): Promise<PlazaFrame>;
}

const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);

export function plazaAcceptance(name: string, open: () => Promise<PlazaFixture>): void {
  describe(`${name} satisfies the Plaza contract:`, () => {
    let fixture: PlazaFixture;
    beforeEach(async () => {
      fixture = await open();
    });
    afterEach(async () => {
      await fixture.stop();
    });

    const join = async (clientId: string, ...filters: string[]): Promise<RecordedConnection> => {
      const connection = connectAndRecord(fixture.plaza, clientId);
      await connection.opened;
      for (const filter of filters) expect(await connection.link.subscribe(filter)).toBe(true);
      return connection;
    };
    /**
     * Waits for a message to loop back to its sender, which proves that the broker has handled all
     * earlier messages.
     */
    const settle = async (connection: RecordedConnection): Promise<void> => {
      await connection.link.subscribe("nara/ledger/settle/request");
      connection.link.publish("nara/ledger/settle/request", bytes("settle"), 0);
      await connection.frame("nara/ledger/settle/request");
    };

    test("connects, and delivers published messages to subscribers", async () => {
      const alice = await join("alice", "nara/plaza/hey_there");
      const bob = await join("bob");
      expect(bob.link.publish("nara/plaza/hey_there", bytes("hey"), 0)).toBe(true);
      const frame = await alice.frame("nara/plaza/hey_there");
      expect(frame).toEqual({
        topic: "nara/plaza/hey_there",
        payload: bytes("hey"),
        retained: false,
      });
      expect(bob.frames).toEqual([]);
    });

    test("delivers the topics that match a wildcard filter, and no others", async () => {
      const alice = await join("alice", "nara/newspaper/#", "nara/ledger/+/request");
      const bob = await join("bob");
      bob.link.publish("nara/plaza/chau", bytes("no"), 0);
      bob.link.publish("nara/ledger/carol/response", bytes("no"), 0);
      bob.link.publish("nara/ledger/carol/request", bytes("yes"), 0);
      bob.link.publish("nara/newspaper/bob", bytes("yes"), 0);
      await alice.frame("nara/newspaper/bob");
      expect(alice.frames.map((frame) => frame.topic)).toEqual([
        "nara/ledger/carol/request",
        "nara/newspaper/bob",
      ]);
    });

    test("delivers what is published at QoS 1", async () => {
      const alice = await join("alice", "nara/checkpoint/propose");
      const bob = await join("bob");
      bob.link.publish("nara/checkpoint/propose", bytes("proposal"), 1);
      expect((await alice.frame("nara/checkpoint/propose")).payload).toEqual(bytes("proposal"));
      expect(fixture.seen()).toMatchObject([
        { clientId: expect.stringMatching(/^bob(-[0-9a-f]{24})?$/), qos: 1 },
      ]);
    });

    test("never sets the retain flag", async () => {
      const alice = await join("alice");
      alice.link.publish("nara/plaza/hey_there", bytes("hey"), 0);
      alice.link.publish("nara/checkpoint/vote", bytes("vote"), 1);
      await settle(alice);
      expect(fixture.seen().map((message) => message.retain)).toEqual([false, false, false]);
    });

    test("marks retained messages", async () => {
      await fixture.retain("nara/newspaper/ghost", bytes("old news"));
      const alice = await join("alice", "nara/newspaper/#");
      expect((await alice.frame("nara/newspaper/ghost")).retained).toBe(true);
    });

    test("carries every byte value and a payload of 200 KB unchanged", async () => {
      const payload = Uint8Array.from({ length: 200_000 }, (_, index) => index % 256);
      const alice = await join("alice", "nara/plaza/howdy");
      alice.link.publish("nara/plaza/howdy", payload, 0);
      const frame = await alice.frame("nara/plaza/howdy");
      expect(frame.payload.length).toBe(payload.length);
      expect(frame.payload.every((byte, index) => byte === index % 256)).toBe(true);
    });

    test("uses the given client id and a clean session", async () => {
      const alice = await join("alice");
      expect(fixture.hasPersistentSession("alice")).toBe(false);
      await alice.link.close();
      expect(fixture.hasPersistentSession("alice")).toBe(undefined);
    });

    test("flushes the last publish before closing, and reports the close once", async () => {
      const alice = await join("alice");
      const bob = await join("bob", "nara/plaza/chau");
      alice.link.publish("nara/plaza/chau", bytes("chau"), 0);
      await alice.link.close();
      await bob.frame("nara/plaza/chau");
      expect(alice.closings).toEqual([{ error: { code: "closed", detail: "left the plaza" } }]);
    });

    test("neither publishes nor subscribes once it is closed", async () => {
      const alice = await join("alice");
      await alice.link.close();
      expect(alice.link.publish("nara/plaza/chau", bytes("late"), 0)).toBe(false);
      expect(await alice.link.subscribe("nara/plaza/chau")).toBe(false);
      await alice.link.close();
      expect(alice.closings.length).toBe(1);
      expect(fixture.seen()).toEqual([]);
    });

    test("neither publishes nor subscribes before it is open", async () => {
      const connection = connectAndRecord(fixture.plaza, "alice");
      expect(connection.link.publish("nara/plaza/chau", bytes("early"), 0)).toBe(false);
      expect(await connection.link.subscribe("nara/plaza/chau")).toBe(false);
      await connection.opened;
    });

    test("can be closed while connecting", async () => {
      const connection = connectAndRecord(fixture.plaza, "alice");
      await connection.link.close();
      expect(await connection.closed).toEqual({
        error: { code: "closed", detail: "left the plaza" },
      });
      expect(connection.closings.length).toBe(1);
    });

    test("closes once, with a reason, when nothing listens at the address", async () => {
      const connection = connectAndRecord(fixture.unreachable, "alice");
      // The WebSocket API does not expose the cause of a failed connection.
      expect(errorText(connectionErrors, (await connection.closed).error)).toMatch(
        /^(connection refused by|no response from) /,
      );
      await connection.link.close();
      expect(connection.closings.length).toBe(1);
    });

    test("closes once, with a reason, when the broker rejects the credentials", async () => {
      const connection = connectAndRecord(fixture.rejecting, "alice");
      expect(errorText(connectionErrors, (await connection.closed).error)).toBe(
        "wrong username or password",
      );
      await connection.link.close();
      expect(connection.closings.length).toBe(1);
    });

    test("closes once, with a reason, when the connection is lost", async () => {
      const alice = await join("alice");
      fixture.cut("alice");
      expect(errorText(connectionErrors, (await alice.closed).error)).toMatch(
        /^the connection to the plaza was /,
      );
      expect(alice.link.publish("nara/plaza/chau", bytes("late"), 0)).toBe(false);
      expect(await alice.link.subscribe("nara/plaza/chau")).toBe(false);
      expect(alice.closings.length).toBe(1);
    });

    test("accepts a second connection with the same client id", async () => {
      const first = await join("alice");
      const second = await join("alice", "nara/plaza/howdy");
      if (fixture.sharesNames !== true) await first.closed;
      second.link.publish("nara/plaza/howdy", bytes("still here"), 0);
      await second.frame("nara/plaza/howdy");
      expect(second.closings).toEqual([]);
      expect(first.closings).toHaveLength(fixture.sharesNames === true ? 0 : 1);
    });
  });
}

function connectAndRecord(plaza: Plaza, clientId: string): RecordedConnection {
  const frames: PlazaFrame[] = [];
  const closings: PlazaClosed[] = [];
  let onOpen = (): void => {};
  let onClosed = (_closed: PlazaClosed): void => {};
  let waiting: { topic: string; resolve(frame: PlazaFrame): void }[] = [];
  const closed = new Promise<PlazaClosed>((resolve) => {
    onClosed = resolve;
  });
  const opened = new Promise<void>((resolve) => {
    onOpen = resolve;
  });
  const link = plaza.connect({
    clientId,
    onOpen,
    onFrame: (frame) => {
      expect(closings).toEqual([]);
      frames.push(frame);
      for (const waiter of waiting) if (waiter.topic === frame.topic) waiter.resolve(frame);
      waiting = waiting.filter((waiter) => waiter.topic !== frame.topic);
    },
    onClosed: (closing) => {
      closings.push(closing);
      onClosed(closing);
    },
  });
  return {
    link,
    opened,
    closed,
    frames,
    closings,
    frame: (topic) =>
      new Promise((resolve) => {
        const known = frames.find((frame) => frame.topic === topic);
        if (known !== undefined) resolve(known);
        else waiting.push({ topic, resolve });
      }),
  };
}
