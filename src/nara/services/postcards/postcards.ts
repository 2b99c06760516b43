/**
 * World postcards: a message travels from nara to nara. Each one signs and stamps it, and at the
 * end it comes home.
 *
 * | input | what this nara does |
 * |---|---|
 * | a message of its owner | writes and signs a postcard, and sends it to the online nara with the highest clout |
 * | a postcard of another nara | verifies all hops, adds its own, and sends it on. If the next nara refuses, it tries another one |
 * | its own postcard | verifies all hops, keeps the postcard, and announces it on the plaza |
 * | the notice that a postcard has come home | ends the journey, if it has carried this postcard |
 *
 * The postcard is sent on before the request that brought it is answered. So the sender learns
 * about a failure, and can try another nara. Sources: docs/reference/protocol/mesh-runtime-checkpoints.md §2;
 * docs/reference/differences.md, Postcards and places.
 */

import * as v from "valibot";
import { createListeners } from "../../base/listeners.ts";
import { msOf, secondsOf } from "../../base/nanoseconds.ts";
import { accept, type Outcome, refuse } from "../../base/outcome.ts";
import { english, type Texts, withDetail } from "../../base/texts.ts";
import { lowestTier, trustTiers } from "../../base/tiers.ts";
import { createRateLimit } from "../../base/token-bucket.ts";
import { decodeBase64 } from "../../codec/base64.ts";
import { cleanText, whyInvalidMessage } from "../../codec/written-text.ts";
import { type Stamp, stamps } from "../../events/gestures.ts";
import { social } from "../../events/social.ts";
import type { AskRefusal } from "../../mesh/client.ts";
import type { Postcard } from "../../mesh/wire/protocol.ts";
import { canCall, isExpectedToStayOnline } from "../../neighbours/neighbour.ts";
import { builtInService, type ServiceContext } from "../../runtime/service.ts";
import { command, shortText } from "../../runtime/service-api.ts";
import { coordinatesService } from "../coordinates/coordinates.ts";
import type { Delivery } from "../gossip/direct.ts";
import { presenceService } from "../presence/presence.ts";
import { socialService } from "../social/social.ts";
import { type Accountable, findAccountable, hopsOf, newPostcard, signAsAuthor } from "./chain.ts";
import {
  buzzOfHomecoming,
  buzzOfPassing,
  createJourneys,
  type JourneyReason,
  journeyPayload,
  journeySweepMs,
  receivePostcard,
} from "./journeys.ts";
import { journeyComplete, noticeOf } from "./notice.ts";
import { type CarriedPostcard, type PostcardsView, withCarried } from "./postcards-view.ts";
import {
  type CarrierCandidate,
  forwardText,
  type NotTaken,
  rankNextCarriers,
  sendToFirstTaker,
  stuckText,
  wasCarried,
} from "./route.ts";

/**
 * Postcards that one nara may send in a minute, counted separately for each tier. For each
 * of them, this nara may send requests to three others.
 */
const maxPostcardsOfSenderPerMinute = 30;
/**
 * Postcards in a minute of all naras of a group together. Each one goes on to all residents of a server,
 * which can take a tenth of a second.
 */
const maxPostcardsOfGroupPerMinute = { guide: 120, trusted: 120, stayed: 30, new: 30 };
/** Senders whose rate is limited at the same time. */
const maxSenders = 1000;

export const postcardsService = builtInService({
  name: "postcards",
  needs: { presence: presenceService, coordinates: coordinatesService, social: socialService },
  setup(nara, { presence, coordinates, social: teases }) {
    const { clock, ledger, mesh, keyPair } = nara;
    const me = nara.me.name;
    const journeys = createJourneys(me);
    const changes = createListeners<void>();
    changes.add(nara.viewChanged);
    let carriedCount = 0;
    let carriedCards: readonly CarriedPostcard[] = [];
    const notice = nara.register(journeyComplete(journeys.isPending));

    /** These events name the author and change its clout, so a card without a proven author causes none. */
    const emitJourneyEvent = (author: string | undefined, reason: JourneyReason): void => {
      if (author !== undefined) nara.emit(social, journeyPayload(me, author, reason));
    };

    /** The next carriers, in the order in which they are tried. */
    const nextCarriers = (card: Postcard): readonly string[] => {
      const nowS = secondsOf(nara.clock.nowNs());
      const carriers = nara
        .neighbours()
        .filter(({ name, life }) => life.online === "ONLINE" && canCall(nara, name))
        .map(
          ({ name, status }): CarrierCandidate => ({
            name,
            clout: nara.projections.clout.scoreOf(name, nowS),
            place: status.coordinates,
          }),
        );
      return rankNextCarriers({ name: me, place: coordinates.place() }, card, carriers);
    };

    const sendTo =
      (card: Postcard) =>
      async (name: string): Promise<Outcome<void, NotTaken>> => {
        const sent = await nara.mesh.client.relayPostcard(name, card);
        if (sent.ok) return sent;
        return refuse({ why: sent.refusal.why, mayTravel: mayTravelAfter[sent.refusal.type] });
      };

    const completeOwn = (card: Postcard): Outcome<void> => {
      emitJourneyEvent(me, "journey-complete");
      nara.emit(notice, noticeOf(card, me));
      presence.own.addBuzz(buzzOfHomecoming);
      changes.notify();
      return accept(undefined);
    };

    const passOn = async (
      card: Postcard,
      from: Accountable | undefined,
    ): Promise<Outcome<void>> => {
      emitJourneyEvent(authorName(from), "journey-pass");
      presence.own.addBuzz(buzzOfPassing);
      carriedCount += 1;
      // A card that nobody answers for is only counted.
      if (from !== undefined) carriedCards = withCarried(carriedCards, card, from, nowMs(nara));
      changes.notify();
      const next = nextCarriers(card);
      if (next.length === 0) return refuse(stuckText);
      const result = await sendToFirstTaker(next, sendTo(card));
      if (result.ok) return accept(undefined);
      return refuse(forwardText(result.refusal.name, result.refusal.why));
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
        author,
      );

    const stopReading = ledger.onAdd(({ event }) => {
      if (event.kind !== "social") return;
      const { reason, actor, target } = event.payload;
      if (reason !== "journey-pass" || target !== me || actor === me) return;
      if (journeys.addSighting(actor, msOf(event.tsNs), nowMs(nara))) changes.notify();
    });
    const isWithinRate = createRateLimit(clock, maxSenders);
    const isWithinGroupRate = createRateLimit(clock, trustTiers.length);

    const hasRoomFor = (card: Postcard, sender: string, isReplay: boolean): boolean => {
      // Nothing is verified yet, so the first carrier may have invented the postcard.
      const firstSigner = hopsOf(card)[0]?.nara ?? sender;
      const group = lowestTier(nara.trust.tierOf, [card.originator, firstSigner, sender]);
      // A sender has a limit for each group, so that free keys cannot use up that of an honest carrier.
      const payerName = isReplay ? "" : sender;
      if (!isWithinRate(`${group} ${payerName}`, maxPostcardsOfSenderPerMinute)) return false;
      return (
        card.originator === me || isWithinGroupRate(group, maxPostcardsOfGroupPerMinute[group])
      );
    };

    /**
     * Receives a postcard from a peer (`EndpointDeps.carryPostcard`).
     *
     * @param sender the nara that has sent the postcard
     * @param isReplay somebody else may have sent the sender's signed headers again, so the postcard
     * neither counts against the sender's limit nor is attributed to it
     */
    const carry = async (
      card: Postcard,
      sender: string,
      isReplay: boolean,
    ): Promise<Outcome<void>> => {
      if (!hasRoomFor(card, sender, isReplay)) return refuse("too many postcards at once");
      const from = await findAccountable(card, isReplay ? undefined : sender, {
        verify: nara.crypto.verify,
        keyOf: nara.keyring.keyOf,
        mayBeGoNara: (name) => mayBeGoNara(nara, name),
      });
      const arrived = await receive(card, sender, authorName(from));
      if (!arrived.ok) return arrived;
      const signed = arrived.value.card;
      return arrived.value.isHome ? completeOwn(signed) : passOn(signed, from);
    };

    /**
     * Writes a postcard and sends it to its first carrier, because the owner asks for it. The
     * postcard may have come home before this resolves. After a refusal it is not under way.
     *
     * @param texts English by default, for the web API
     */
    const send = async (text: string, texts: Texts = english): Promise<Outcome<Postcard>> => {
      const message = cleanText(text);
      const why = whyInvalidMessage(message, texts);
      if (why !== undefined) return refuse(why);
      if (mesh.address() === "") {
        return refuse(withDetail(texts, texts.refusals.noWayHome, mesh.trouble()));
      }
      const card = signAsAuthor(newPostcard(me, message, clock.nowNs()), keyPair);
      const next = nextCarriers(card);
      if (next.length === 0) return refuse(texts.refusals.noCarrier);
      // Before sending, because the postcard may come home before the first carrier has answered.
      journeys.start(card, nowMs(nara));
      changes.notify();
      let mayTravel = false;
      const sendCardTo = sendTo(card);
      const result = await sendToFirstTaker(next, async (name) => {
        const sent = await sendCardTo(name);
        if (!sent.ok) mayTravel ||= sent.refusal.mayTravel || wasCarried(sent.refusal.why);
        return sent;
      });
      if (result.ok) journeys.markTaken(card.id, result.value);
      else if (!mayTravel) journeys.forget(card.id);
      changes.notify();
      if (result.ok || mayTravel || journeys.progressOf(card.id) === "home") return accept(card);
      const detail = `${result.refusal.name}: ${result.refusal.why}`;
      return refuse(withDetail(texts, texts.refusals.notTaken, detail));
    };

    const sendForOwner = async (text: string): Promise<Outcome<string>> => {
      const sent = await send(text, nara.texts());
      return sent.ok ? accept(sent.value.id) : sent;
    };

    const answer = async (id: string, stamp: Stamp): Promise<Outcome<Delivery>> => {
      const card = carriedCards.find((carried) => carried.id === id);
      if (card?.from.role !== "author") return refuse(nara.texts().refusals.forgottenPostcard);
      const delivery = await teases.waveOrStamp(card.from.name, `stamp ${stamp}`);
      if (delivery.ok) {
        carriedCards = carriedCards.map((other) =>
          other.id === id ? { ...other, answer: stamp } : other,
        );
        changes.notify();
      }
      return delivery;
    };

    return {
      carry,
      send,
      /** The postcards of this nara that have come home, the latest first. */
      home: journeys.gallery,
      progressOf: journeys.progressOf,
      /** The view has changed, and maybe the progress of a postcard. */
      onChange: changes.add,
      views: {
        postcards: (): PostcardsView => ({
          ...journeys.view(),
          carried: carriedCount,
          carriedCards,
        }),
      },
      commands: {
        /** Sends a postcard, and gives its id. A page uses its outbox instead. */
        sendPostcard: command({ takes: [v.string()], sends: true, run: sendForOwner }),
        /** Sends a stamp to the writer of a postcard that this nara has carried. */
        answerPostcard: command({
          takes: [shortText, v.picklist(stamps)],
          sends: true,
          run: answer,
        }),
      },
      start() {
        nara.on(notice, ({ payload }) => {
          emitJourneyEvent(journeys.endPending(payload), "journey-complete");
        });
        nara.every(
          () => journeySweepMs,
          () => {
            for (const { author } of journeys.removeExpired(clock.monotonicMs())) {
              // A timeout lowers the writer's clout, and a postcard cannot return to a closed page.
              const writer = nara.neighbours().find(({ name }) => name === author);
              if (isExpectedToStayOnline(writer)) emitJourneyEvent(author, "journey-timeout");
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
 * Whether the postcard may be under way although the request failed. A nara sends the postcard on
 * before it answers, so it may have done so even if no valid answer arrives.
 */
const mayTravelAfter: Record<AskRefusal["type"], boolean> = {
  read_only: false,
  no_address: false,
  unreachable: false,
  busy: false,
  refused: false,
  timeout: true,
  too_large: true,
  untrusted: true,
};

const authorName = (from: Accountable | undefined): string | undefined =>
  from?.role === "author" ? from.name : undefined;

/** Browser naras and the residents of this server are known to run this program. */
const mayBeGoNara = (nara: ServiceContext, name: string): boolean =>
  nara.trust.tierOf(name) !== "guide" &&
  isExpectedToStayOnline(nara.neighbours().find((neighbour) => neighbour.name === name));

const nowMs = ({ clock }: Pick<ServiceContext, "clock">): number => msOf(clock.nowNs());
