/**
 * The place where two devices meet at the server, and the key of the parcel. Both follow from the moving
 * code, so the server never learns the key (docs/explanation/one-device.md).
 */
import { hkdf } from "@noble/hashes/hkdf.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex } from "@noble/hashes/utils.js";
import { utf8 } from "../../nara/codec/utf8.ts";

/** @returns 32 hexadecimal digits that name the place at the server */
export const meetingPlaceOf = (code: string): string => bytesToHex(derived(code, "place", 16));

/** @returns 32 bytes */
export const parcelKeyOf = (code: string): Uint8Array => derived(code, "key", 32);

const derived = (code: string, purpose: string, length: number): Uint8Array =>
  hkdf(sha256, utf8(code), utf8("nara moving v1"), utf8(purpose), length);
