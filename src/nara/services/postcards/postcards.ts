/**
 * The postcard service. A postcard is forwarded from nara to nara. Each carrier signs and stamps
 * it, and it finally returns to its originator.
 *
 * | input | what this nara does |
 * |---|---|
 * | a text from the user | creates and signs a postcard, and sends it to the online nara with the highest clout |
 * | another nara's postcard | verifies all hops, appends its own, and forwards it. If the next nara rejects it, tries another |
 * | its own postcard | verifies all hops, stores the postcard, and publishes a completion notice on the plaza |
 * | a completion notice | ends the journey, if this nara carried the postcard |
 *
 * Forwarding is synchronous: a nara responds to the incoming request only after it has forwarded
 * the postcard. The sender therefore learns of a failure, and can try another nara.
 *
 * Sources: docs/reference/protocol/mesh-runtime-checkpoints.md §2; docs/reference/differences.md,
 * Postcards and places.
 */

import * as v from "valibot";
import type { Failure } from "../../base/failure.ts";
import { createListeners } from "../../base/listeners.ts";
import { msOf, secondsOf } from "../../base/nanoseconds.ts";
import { err, ok, type Result } from "../../base/result.ts";
import { backoffMs, sleep } from "../../base/retry.ts";
import { lowestTier, trustTiers } from "../../base/tiers.ts";
import { createRateLimit } from "../../base/token-bucket.ts";
import { decodeBase64 } from "../../codec/base64.ts";
import { cleanText, validatePostcardMessage } from "../../codec/written-text.ts";
import { type Stamp, stamps } from "../../events/gestures.ts";
import { type JourneyStep, journeyReasons, journeyStepOf } from "../../events/journey-steps.ts";
import { social } from "../../events/social.ts";
import { looksLikeGoNara } from "../../life/go-naras.ts";
import type { PeerRequestError } from "../../mesh/client.ts";
import type { Postcard } from "../../mesh/wire/protocol.ts";
import { isPrivateAddress } from "../../mesh/wire/protocol.ts";
import {
  canReach,
  hasSentStatus,
  isExpectedToStayOnline,
  type Neighbour,
} from "../../neighbours/neighbour.ts";
import { builtInService, type ServiceContext } from "../../runtime/service.ts";
import { command, shortText } from "../../runtime/service-api.ts";
import { coordinatesService } from "../coordinates/coordinates.ts";
import { presenceService } from "../presence/presence.ts";
import { socialService } from "../social/social.ts";
import { journeyComplete, noticeOf } from "./completion-notice.ts";
import { creditedAuthor, isCreditDue } from "./credit.ts";
import {
  buzzOfHomecoming,
  buzzOfPassing,
  createJourneys,
  journeyPayload,
  journeySweepMs,
  receivePostcard,
} from "./journeys.ts";
import { type CarriedPostcard, type PostcardsView, withCarried } from "./postcards-view.ts";
import {
  type CarrierCandidate,
  type ForwardError,
  forwardText,
  noWayBackText,
  rankNextCarriers,
  sendToFirstAccepting,
  stuckText,
  wasCarried,
} from "./route.ts";
import {
  asScripted,
  findSigner,
  hopsOf,
  isScripted,
  newPostcard,
  type PostcardSigner,
  signAsAuthor,
  withDate,
} from "./signature-chain.ts";

/**
 * The rate limit per sender and trust tier (level of trust). It bounds amplification, because each
 * incoming postcard can cause requests to three other naras.
 */
const maxPostcardsPerSenderPerMinute = 30;
/**
 * The rate limit shared by all senders in a trust tier (base/tiers.ts). It bounds the server's
 * load, because every resident on the server handles each postcard, which takes up to 0.1 s in
 * total.
 */
const maxPostcardsPerTierPerMinute = { bootstrap: 120, trusted: 120, stayed: 30, new: 30 };
/** The maximum number of senders that the rate limiter tracks. */
const maxSenders = 1000;
/** A postcard can overtake the hey_there or howdy that introduces its author to the first carrier. */
const introductionBackoff = { firstMs: 250, maxRetries: 4 };

export type PostcardError =
  | Failure<"empty-postcard" | "no-way-home" | "no-carrier" | "postcard-not-taken">
  | { readonly code: "long-postcard"; readonly max: number; readonly excess: number };

export const postcardsService = builtInService({
  name: "postcards",
  needs: { presence: presenceService, coordinates: coordinatesService, social: socialService },
  setup(nara, { presence, coordinates, social: teases }) {
    const { clock, ledger, mesh, keyPair } = nara;
    const me = nara.me.name;
    const journeys = createJourneys(me);
    const changes = createListeners<void>();
    changes.add(nara.viewChanged);
    let keep: ((card: Postcard) => Promise<void>) | undefined;
    let carriedCount = 0;
    let carriedCards: readonly CarriedPostcard[] = [];
    const notice = nara.register(journeyComplete(journeys.isPending));
    nara.keyring.onKeyForgotten((name) => {
      if (!carriedCards.some(({ from }) => from.name === name)) return;
      carriedCards = carriedCards.filter(({ from }) => from.name !== name);
      changes.notify();
    });

    /**
     * Emits an event about a postcard's journey (§2, Events).
     *
     * @param author the result of `creditedAuthor`
     * @param mayCredit false if the event must not change the author's clout
     */
    const emitJourneyEvent = (author: string | undefined, step: JourneyStep, mayCredit = true) => {
      if (author === undefined) return;
      const isCredited = mayCredit && isCreditDue(nara, author, step);
      const reason = journeyReasons[step][isCredited ? "credited" : "uncredited"];
      nara.emit(social, journeyPayload(me, author, reason));
    };

    /** Returns the candidates for the next hop, in the order in which to try them. */
    const nextCarriers = (card: Postcard): readonly string[] => {
      if (isStray(card)) return [card.originator];
      const nowS = secondsOf(nara.clock.nowNs());
      const reachable = nara.neighbours().filter(canCarry);
      const sameSide = reachable.filter(({ name }) => canReturnFrom(name, card));
      // Anybody whom this nara reaches can return its own postcard. Private carriers are the second
      // choice, because they cannot pass it to outside naras.
      const carriers = (sameSide.length === 0 && card.originator === me ? reachable : sameSide).map(
        ({ name, status }): CarrierCandidate => ({
          name,
          clout: nara.projections.clout.scoreOf(name, nowS),
          place: status.coordinates,
        }),
      );
      return rankNextCarriers({ name: me, place: coordinates.place() }, card, carriers);
    };

    const canCarry = ({ name, life }: Neighbour): boolean =>
      life.online === "ONLINE" && canReach(nara, name);

    /**
     * A Go nara may still use an address that this nara has lost. Its postcard would find no way out
     * of the private mesh, so it goes straight home.
     */
    const isStray = ({ originator }: Postcard): boolean =>
      originator !== me && mesh.peers.isOutOfReach(originator);

    /**
     * A nara with a private address and an outside nara do not call each other. The naras with public
     * addresses reach both, and must not hand a postcard across.
     */
    const canReturnFrom = (carrier: string, { originator }: Postcard): boolean =>
      nara.mesh.announcedAddress() === undefined || isPrivate(carrier) === isPrivate(originator);
    const isPrivate = (name: string): boolean =>
      !nara.neighbourStore.get(name)?.status.meshEnabled &&
      isPrivateAddress(nara.mesh.peers.addressesOf(name)[0]);

    const sendTo =
      (card: Postcard) =>
      async (name: string): Promise<Result<void, ForwardError>> => {
        const sent = await nara.mesh.client.relayPostcard(name, card);
        if (sent.ok) return sent;
        return err({ message: sent.error.message, mayTravel: mayTravelAfter[sent.error.type] });
      };

    const completeOwn = (card: Postcard): Result<void> => {
      emitJourneyEvent(isScripted(card) ? undefined : me, "postcard-return");
      nara.emit(notice, noticeOf(card, me));
      presence.own.addBuzz(buzzOfHomecoming);
      changes.notify();
      return ok(undefined);
    };

    const forward = async (
      card: Postcard,
      from: PostcardSigner | undefined,
    ): Promise<Result<void>> => {
      emitJourneyEvent(creditedAuthor(card, from, nowMs(nara)), "postcard-hop");
      presence.own.addBuzz(buzzOfPassing);
      carriedCount += 1;
      // A postcard that cannot be attributed to any nara is counted, but not shown.
      if (from !== undefined) carriedCards = withCarried(carriedCards, card, from, nowMs(nara));
      changes.notify();
      const next = nextCarriers(card);
      if (next.length === 0) return err(stuckText);
      const result = await sendToFirstAccepting(next, sendTo(card));
      if (result.ok) return ok(undefined);
      return err(forwardText(result.error.name, result.error.message));
    };

    const receive = (card: Postcard, sender: string, author: string | undefined) =>
      receivePostcard(
        {
          me,
          keyPair,
          journeys,
          verify: nara.crypto.verify,
          keyOf: (name) => decodeBase64(nara.keyring.keyOf(name) ?? ""),
          nowNs: nara.clock.nowNs,
          monotonicMs: nara.clock.monotonicMs,
        },
        card,
        sender,
        { author, hasUntrustedCarrier: hasUntrustedCarrier(card) },
      );

    const hasUntrustedCarrier = (card: Postcard): boolean => {
      const carriers = nara.neighbours().filter(canCarry);
      return [...hopsOf(card).map((hop) => hop.nara), ...carriers.map(({ name }) => name)].some(
        (name) => name !== card.originator && !nara.trust.isBelievedInFull(name),
      );
    };

    const stopReading = ledger.onAdd(({ event }) => {
      if (event.kind !== "social") return;
      const { reason, actor, target } = event.payload;
      if (journeyStepOf(reason) !== "postcard-hop" || target !== me || actor === me) return;
      if (journeys.addSighting(actor, msOf(event.tsNs), nowMs(nara))) changes.notify();
    });
    const isWithinRate = createRateLimit(clock, maxSenders);
    const isWithinTierRate = createRateLimit(clock, trustTiers.length);

    const isWithinLimits = (card: Postcard, sender: string, isReplay: boolean): boolean => {
      // Use the lowest tier of those involved: nothing is verified yet, so the first carrier may
      // have forged the postcard.
      const firstSigner = hopsOf(card)[0]?.nara ?? sender;
      const tier = lowestTier(nara.trust.tierOf, [card.originator, firstSigner, sender]);
      // A sender has a separate quota for each tier. An honest carrier that forwards many postcards
      // of Sybil identities can therefore still forward trusted ones.
      const payerName = isReplay ? "" : sender;
      if (!isWithinRate(`${tier} ${payerName}`, maxPostcardsPerSenderPerMinute)) return false;
      return card.originator === me || isWithinTierRate(tier, maxPostcardsPerTierPerMinute[tier]);
    };

    /**
     * Handles a postcard from a peer (`EndpointDeps.carryPostcard`).
     *
     * @param sender The nara whose request delivered the postcard.
     * @param isReplay Whether the request's signed headers were seen before. A third party may have
     *   replayed them, so the postcard is neither charged to the sender's rate limit nor attributed
     *   to the sender.
     */
    const carry = async (
      card: Postcard,
      sender: string,
      isReplay: boolean,
    ): Promise<Result<void>> => {
      if (!isWithinLimits(card, sender, isReplay)) return err("too many postcards at once");
      // A newcomer may not know the way back yet. As long as it has not signed, the author can retry.
      if (sender === card.originator && sender !== me && nextCarriers(card).length === 0)
        return err(noWayBackText);
      const from = await findSigner(card, isReplay ? undefined : sender, {
        verify: nara.crypto.verify,
        keyOf: nara.keyring.keyOf,
        looksLikeGoNara(name) {
          const neighbour = nara.neighbourStore.get(name);
          return (
            neighbour !== undefined && hasSentStatus(neighbour) && looksLikeGoNara(nara, neighbour)
          );
        },
      });
      const arrived = await receive(card, sender, creditedAuthor(card, from, nowMs(nara)));
      if (!arrived.ok) return arrived;
      const signed = arrived.value.card;
      return arrived.value.isHome ? completeOwn(signed) : forward(signed, from);
    };

    /**
     * Creates a postcard and sends it to its first carrier. The postcard may return before the
     * promise resolves. An error means that the postcard is not in transit.
     */
    const send = async (
      text: string,
      script?: { readonly addressee?: string | undefined },
    ): Promise<Result<Postcard, PostcardError>> => {
      const message = cleanText(text);
      const error = validatePostcardMessage(message);
      if (error !== undefined) return err(error);
      if (mesh.address() === undefined) {
        return err({ code: "no-way-home", detail: mesh.unreachableReason() });
      }
      const draft = newPostcard(me, message, clock.nowNs());
      const marked = script
        ? asScripted(draft, script.addressee)
        : withDate(draft, secondsOf(clock.nowNs()));
      const card = signAsAuthor(marked, keyPair);
      const next = nextCarriers(card);
      if (next[0] === undefined) return err({ code: "no-carrier" });
      // This sends a pending hey_there, without which the last carrier would not find the way back.
      nara.contact(next[0]);
      // Register before sending, because the postcard may return before the first carrier responds.
      journeys.start(card, nowMs(nara));
      changes.notify();
      let mayTravel = false;
      const sendCardTo = sendTo(card);
      const offer = () =>
        sendToFirstAccepting(next, async (name) => {
          const sent = await sendCardTo(name);
          if (!sent.ok) mayTravel ||= sent.error.mayTravel || wasCarried(sent.error.message);
          return sent;
        });
      let result = await offer();
      for (let retries = 0; retries < introductionBackoff.maxRetries; retries++) {
        if (result.ok || mayTravel || !result.error.message.includes(noWayBackText)) break;
        await sleep(nara, backoffMs(introductionBackoff, retries));
        result = await offer();
      }
      if (result.ok) journeys.markTaken(card.id, result.value);
      else if (!mayTravel) journeys.forget(card.id);
      changes.notify();
      if (result.ok || mayTravel || journeys.progressOf(card.id) === "home") {
        if (script === undefined) await keep?.(card);
        return ok(card);
      }
      const detail = `${result.error.name}: ${result.error.message}`;
      return err({ code: "postcard-not-taken", detail });
    };

    const sendForUser = async (text: string) => {
      const sent = await send(text);
      return sent.ok ? ok(sent.value.id) : sent;
    };

    const replyWithStamp = async (id: string, stamp: Stamp) => {
      const card = carriedCards.find((carried) => carried.id === id);
      if (card?.from.role !== "author") return err({ code: "forgotten-postcard" });
      const delivery = await teases.waveOrStamp(card.from.name, `stamp ${stamp}`);
      if (delivery.ok) {
        carriedCards = carriedCards.map((carried) =>
          carried.id === id ? { ...carried, answer: stamp } : carried,
        );
        changes.notify();
      }
      return delivery;
    };

    return {
      carry,
      send,
      /** Sets what stores the text of each postcard of the user that a carrier has taken. */
      setKeeper(keeper: typeof keep): void {
        keep = keeper;
      },
      forgetCarried(authorKey: string, id: string): void {
        carriedCards = carriedCards.filter((card) => card.id !== id || card.from.key !== authorKey);
        changes.notify();
      },
      /** Returns this nara's postcards that have returned, newest first. */
      home: journeys.gallery,
      progressOf: journeys.progressOf,
      /** Returns whether any neighbour could take a postcard now. */
      hasCarrier: (): boolean => nara.neighbours().some(canCarry),
      /** Subscribes to changes of the view, which include changes in a postcard's progress. */
      onChange: changes.add,
      views: {
        postcards: (): PostcardsView => ({
          ...journeys.view(),
          carried: carriedCount,
          carriedCards,
        }),
      },
      commands: {
        /**
         * Sends a postcard, and returns its id. Pages queue the postcards that the user writes in an
         * outbox instead, so that no text is lost.
         */
        sendPostcard: command({ takes: [v.string()], sends: true, run: sendForUser }),
        /** Sends a stamp to the author of a postcard that this nara has carried. */
        answerPostcard: command({
          takes: [shortText, v.picklist(stamps)],
          sends: true,
          run: replyWithStamp,
        }),
      },
      start() {
        nara.on(notice, ({ payload }) => {
          emitJourneyEvent(journeys.endPending(payload), "postcard-return");
        });
        nara.every(
          () => journeySweepMs,
          () => {
            for (const journey of journeys.removeExpired(clock.monotonicMs())) {
              // A timeout event lowers the author's clout. Emit none for an author that runs in a
              // browser, because its user may simply have closed the page. And a stranger must not be
              // able to lower it by dropping the postcard.
              const writer = nara.neighbours().find(({ name }) => name === journey.author);
              if (isExpectedToStayOnline(writer))
                emitJourneyEvent(journey.author, "postcard-lost", !journey.hasUntrustedCarrier);
            }
            if (journeys.markLost(nowMs(nara))) changes.notify();
          },
        );
      },
      stop: stopReading,
    };
  },
});

/**
 * Whether the postcard may be in transit after each kind of request error. A carrier forwards a
 * postcard before it responds, so it may have done so even if no valid response arrives.
 */
const mayTravelAfter: Record<PeerRequestError["type"], boolean> = {
  read_only: false,
  no_address: false,
  unreachable: false,
  busy: false,
  rejected: false,
  timeout: true,
  too_large: true,
  untrusted: true,
};

const nowMs = ({ clock }: Pick<ServiceContext, "clock">): number => msOf(clock.nowNs());
