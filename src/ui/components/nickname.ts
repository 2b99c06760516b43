/** The check that every form applies to a nickname. */
import { nicknameLimit, validateNickname } from "../../nara/codec/written-text.ts";
import { useTexts } from "../context/display-context.ts";

/** Returns an accessor for the reason why the typed nickname cannot be saved, if there is one. */
export function useNicknameError(typed: () => string): () => string | undefined {
  const { blank, tooLong } = useTexts("name");
  return () => {
    const problem = validateNickname(typed());
    return problem && (problem === "blank" ? blank : tooLong(nicknameLimit.characters));
  };
}
