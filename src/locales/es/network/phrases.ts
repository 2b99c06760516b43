import type { CheckpointStatsView } from "../../../app/view/view.ts";
import { common, dates } from "../common.ts";

export const counted = (count: number, noun: string): string =>
  `${common.count(count)} ${noun}${count === 1 ? "" : "s"}`;

export const events = (count: number): string => counted(count, "evento");

export const statuses = {
  ONLINE: "en línea",
  OFFLINE: "sin conexión",
  MISSING: "sin respuesta",
  UNKNOWN: "estaba en línea",
  NOT_SEEN: "aún sin conocer",
};

export const checkpointDefinition =
  "Un checkpoint registra los reinicios y el tiempo en línea de un nara, con la firma de al menos otros cinco.";

export const checkpointStats = ({
  restarts,
  uptimeS,
  firstSeenAtMs,
}: CheckpointStatsView): string =>
  [
    counted(restarts, "reinicio"),
    uptimeS === 0 ? "tiempo en línea desconocido" : `${common.duration(uptimeS * 1000)} en línea`,
    firstSeenAtMs === 0
      ? "fecha de inicio desconocida"
      : `primera aparición el ${dates.date(firstSeenAtMs)}`,
  ].join(", ");
