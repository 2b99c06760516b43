// A custom service that tells fortunes. Start the server with `--plugin` to add it to the residents.
import { command, err, meshRequest, ok, service, shortText, struct, text } from "nara-tab";

const fortunes = ["A letter is on its way.", "Beware of round stones.", "You will forget this."];

const limits = { perMinute: 10, maxAgeMs: 60_000, alsoOverPlaza: true };
const response = meshRequest("fortunes:response", struct({ fortune: text }), limits);
const request = meshRequest("fortunes:request", struct({}), { ...limits, response });

export default service({
  name: "fortunes",
  messages: [request],
  setup(nara) {
    nara.onRequest(request, () => {
      const index = Math.floor(nara.random.fraction() * fortunes.length);
      return { fortune: fortunes[index] ?? "" };
    });

    /** @param {string} name */
    const askFortune = async (name) => {
      const to = nara.contact(name);
      if (to === undefined) return err({ code: "not-met", message: `${name} is unknown.` });
      const reply = await nara.request(request, {}, { to, timeoutMs: 8000 });
      return reply.ok ? ok(reply.value.payload.fortune) : reply;
    };

    return {
      commands: { askFortune: command({ takes: [shortText], sends: true, run: askFortune }) },
    };
  },
});
