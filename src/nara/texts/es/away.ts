import type { awayTexts } from "../en/away.ts";

export const away: typeof awayTexts = {
  list: (names, others) =>
    new Intl.ListFormat("es").format(others > 0 ? [...names, `${others} más`] : names),
  teasedYou: (name, times) => `${name} te hizo ${times === 1 ? "una broma" : `${times} bromas`}`,
  teased: (actor, target) => `${actor} le hizo una broma a ${target}`,
  agreed: "tus vecinos acordaron cuánto ha estado despierto tu nara",
  waved: (names, isOne) => `${names} te ${isOne ? "saludó" : "saludaron"}`,
  stamped: (names, isOne) => `${names} ${isOne ? "respondió" : "respondieron"} a tu postal`,
  noticed: (names, isOne) => `${names} ${isOne ? "notó" : "notaron"} tu ausencia`,
  areNew: (names, isOne) => `${names} ${isOne ? "es nuevo" : "son nuevos"} aquí`,
  areBack: (names, isOne) => `${names} ${isOne ? "volvió" : "volvieron"}`,
  left: (names, isOne) => `${names} se ${isOne ? "fue" : "fueron"}`,
  visited: (names, isOne) => `${names} ${isOne ? "vino y se fue" : "vinieron y se fueron"}`,
  wokeUp: (names, isOne) => `${names} ${isOne ? "despertó" : "despertaron"} de nuevo`,
};
