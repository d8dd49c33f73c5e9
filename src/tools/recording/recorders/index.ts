/** Programs in four languages that write a recording. */
import java from './Trace.java?raw';
import go from './trace.go?raw';
import python from './trace.py?raw';
import rust from './trace.rs?raw';

export const TRACE_RECORDER_SOURCE_CODE = { Python: python, Go: go, Rust: rust, Java: java } as const;
