/** Tells the user which stored records cannot be read. */
import { service } from "../../../nara/runtime/service.ts";
import { appPorts } from "../../base/app-ports.ts";
import { userDataService } from "../../user-data/user-data.ts";

export const unreadableRecordsService = service({
  name: "unreadable-records",
  needs: { userData: userDataService, ports: appPorts },
  setup(nara, { userData, ports }) {
    let foundByHost: readonly string[] = [];
    void ports.unreadable.then((names) => {
      foundByHost = names;
      if (names.length > 0) nara.viewChanged();
    });
    userData.unreadable.onChange(nara.viewChanged);
    return {
      views: {
        unreadableRecords: (): readonly string[] => [
          ...foundByHost,
          ...userData.unreadable.names(),
        ],
      },
    };
  },
});
