import { testStudentRepository } from './student-repository.ts'

// The slow tests cover two labs, and this covers all of them.
testStudentRepository()
