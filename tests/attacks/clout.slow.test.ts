import { testNewKeys } from "./clout-scenario.ts";

testNewKeys(1000);
