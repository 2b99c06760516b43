import { withThinSpaces } from "../amounts.ts";
import type { recoveryTexts } from "../en/recovery.ts";

const neighbours = (count: number): string => (count === 1 ? "1 vecino" : `${count} vecinos`);

export const recovery: typeof recoveryTexts = {
  topic: "recovery",
  starting: "Recuperando recuerdos…",
  waiting: (events) =>
    `Recuperando recuerdos: ${withThinSpaces(events)} por ahora, pronto habrá otro intento`,
  progress: (events, wanted, sources) =>
    `Recuperando recuerdos: ${withThinSpaces(events)} de ${withThinSpaces(wanted)} eventos, de ${neighbours(sources)}`,
  nothingMissed: "Ningún vecino tenía eventos que le faltaran a tu nara.",
  fetched: (events, sources) =>
    `Tu nara recuperó ${withThinSpaces(events)} ${events === 1 ? "evento" : "eventos"} de ${neighbours(sources)}.`,
};
