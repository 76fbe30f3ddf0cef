/** Before all tests: esbuild remembers the folder in which it is loaded, and cannot start once a test has removed that folder. */
import 'esbuild'
