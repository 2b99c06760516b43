/** Assembles a nara that a page can show. Its type follows from its list of services. */

import { createNara, type NaraCore, type NaraDeps } from "../../nara/nara.ts";
import type { Service } from "../../nara/runtime/service.ts";
import type { CommandsOf, ViewsOf } from "../../nara/runtime/service-api.ts";
import type { ProtocolService } from "../../nara/services/service-list.ts";
import { activityFeedService } from "../activity/feed.ts";
import { networkActivityService } from "../activity/network-activity.ts";
import { liveViewsService } from "./live-views.ts";
import { neighbourListService } from "./neighbour-list.ts";
import type { NaraViewDelta } from "./view-parts.ts";

export const viewServices = [
  activityFeedService,
  networkActivityService,
  liveViewsService,
  neighbourListService,
] as const;

type AllServices<Added> = ProtocolService | Added | (typeof viewServices)[number];

/** @typeParam Added the union of the services that the host has added */
export type ViewableNara<Added extends Service> = NaraCore<
  ViewsOf<AllServices<Added>>,
  NaraViewDelta
> &
  CommandsOf<AllServices<Added>>;

/** @throws if a service uses a name that is taken, or if its `setup` throws */
export function createViewableNara<Added extends Service>(
  deps: NaraDeps<Added>,
): ViewableNara<Added> {
  const services = [...(deps.services ?? []), ...viewServices];
  // The cast adds the types of the patches, which view-parts.ts declares.
  return createNara({ ...deps, services }) as ViewableNara<Added>;
}
