/** The rows of a resident's web API, in a week-old village. */
import { withVillage } from "./inputs.ts";
import { type Content, type Interface, type Row, timeOfRequest } from "./table.ts";

interface Session {
  readonly url: string;
  /** The name of a regular, which replaces `NAME` in a path. */
  readonly name: string;
  readonly regularCount: number;
}

const get = (
  path: string,
  growth: Row<Session>["growth"],
  content: (session: Session) => Content,
): Row<Session> => ({
  feature: path,
  maxRatio: 1,
  growth,
  measure: (session) =>
    timeOfRequest(session.url + path.replace("NAME", session.name), content(session)),
});

/** A response that has an entry for each regular. */
const listing = (path: string, entry: Content[0]): Row<Session> =>
  get(path, "linear", ({ regularCount }) => [entry, regularCount]);

/** The synthetic week has no checkpoints, and its residents have sent no postcards. */
const empty = (path: string, key: string): Row<Session> => ({
  ...get(path, "none", () => [`"${key}":`]),
  feature: `${path} (empty)`,
});

const scoreEntry = /-\d+":-?\d/;

export const webApi: Interface<Session> = {
  withSession: (checkout, input, work) =>
    withVillage(checkout, input, ["--api", "0"], ({ server, regular, regularCount }) => {
      const [, url] = /web API +(\S+)/.exec(server.output()) ?? [];
      if (url === undefined) throw new Error("The server has not named a web API.");
      return work({ url: new URL(url).origin, name: regular.name, regularCount });
    }),
  rows: [
    listing("/api.json", '"Name":'),
    listing("/narae.json", '"Name":'),
    get("/profile/NAME.json", "linear", ({ name }) => [name]),
    listing("/metrics", "nara_info{"),
    listing("/social/clout", scoreEntry),
    listing("/social/teases", '"actor":'),
    get("/social/recent", "none", () => ['"actor":', 5]),
    empty("/world/journeys", "journeys"),
    listing("/network/map", '"name":'),
    get("/proximity", "linear", () => ['"barrio_members":']),
    get("/api/inspector/events", "linear", () => ['"emitter":', 50]),
    empty("/api/inspector/checkpoints", "checkpoints"),
    listing("/api/inspector/projections", scoreEntry),
    get("/api/inspector/uptime/NAME", "none", () => ['"type":"online"']),
  ],
};
