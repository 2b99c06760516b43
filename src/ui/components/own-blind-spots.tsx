import { listBlindSpots } from "../../worker/protocol.ts";
import { useTexts } from "../context/display-context.ts";
import { usePage } from "../context/page-context.ts";

/** Says what the user's nara ignores, as far as this deployment has it. Follows a mention of it. */
export const OwnBlindSpots = () => {
  const { client } = usePage();
  const texts = useTexts("clout");
  const spots = () =>
    listBlindSpots(
      client.view.me.personality,
      ({ topic }) => topic === "tease" || !client.lacks("mesh"),
    );
  return <>{spots().map(texts.blindSpot).join(" ")}</>;
};
