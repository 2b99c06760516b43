/** The SharedWorker script of the tasks benchmark. */
import { serveMeasurement } from "../support/serve-measurement.ts";
import { measureTasks } from "./tasks.ts";

serveMeasurement(measureTasks);
