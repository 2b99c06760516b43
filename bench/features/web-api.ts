/** The rows of a resident's web API, in a week-old village. */
import { withVillage } from "./inputs.ts";
import { type Interface, type Row, timeOfRequest } from "./table.ts";

interface Session {
  readonly url: string;
  /** The name of a regular, which replaces `NAME` in a path. */
  readonly name: string;
}

const get = (path: string, growth: Row<Session>["growth"]): Row<Session> => ({
  feature: path,
  maxRatio: 1,
  growth,
  measure: ({ url, name }) => timeOfRequest(url + path.replace("NAME", name)),
});

export const webApi: Interface<Session> = {
  withSession: (checkout, input, work) =>
    withVillage(checkout, input, ["--api", "0"], ({ server, regular }) => {
      const [, url] = /web API +(\S+)/.exec(server.output()) ?? [];
      if (url === undefined) throw new Error("The server has not named a web API.");
      return work({ url: new URL(url).origin, name: regular.name });
    }),
  rows: [
    get("/api.json", "linear"),
    get("/narae.json", "linear"),
    get("/profile/NAME.json", "linear"),
    get("/metrics", "linear"),
    get("/social/clout", "linear"),
    get("/social/teases", "linear"),
    get("/social/recent", "none"),
    get("/world/journeys", "none"),
    get("/network/map", "linear"),
    get("/proximity", "linear"),
    get("/api/inspector/events", "linear"),
    get("/api/inspector/checkpoints", "none"),
    get("/api/inspector/projections", "linear"),
    get("/api/inspector/uptime/NAME", "none"),
  ],
};
