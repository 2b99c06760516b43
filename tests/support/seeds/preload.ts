/** Seeds a program that a test has started with `withSeed`. */
import { seedProcess } from "./seeded-process.ts";

seedProcess(process.env.PROGRAM_SEED ?? "", "programs");
