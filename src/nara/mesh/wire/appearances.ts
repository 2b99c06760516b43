/**
 * The bodies of `POST /appearances`, with which a page asks a resident how the naras look that it has
 * not met. The reference has no such endpoint (docs/explanation/interface.md, Sleepers).
 */
import { convertedType, list, omitEmpty, safeInt, struct, text } from "../../codec/go-types.ts";

/** The number of names in a request. */
export const maxAppearances = 200;
/** The limit for a response. It fits even if every field is as long as possible, and escaped. */
export const maxAppearancesBytes = maxAppearances * 8192;

export const appearancesRequest = struct({ names: list(text, maxAppearances) });

const appearance = convertedType(
  struct({
    name: text,
    public_key: text,
    id: text,
    aura: struct({ primary: text, secondary: text }),
    personality: struct({ agreeableness: safeInt, sociability: safeInt, chill: safeInt }),
    flair: text,
    nickname: omitEmpty(text),
  }),
  ({ public_key, ...rest }) => ({ ...rest, publicKey: public_key }),
  ({ publicKey, ...rest }) => ({ ...rest, public_key: publicKey }),
);

export const appearancesResponse = struct({ appearances: list(appearance, maxAppearances) });
