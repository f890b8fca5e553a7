package com.example

import dev.jangada.api.JobBuilder
import dev.jangada.api.JobDefinition
import dev.jangada.client.Jangada
import dev.jangada.client.JangadaException
import dev.jangada.client.Job
import java.nio.file.Files
import java.nio.file.Path

@JvmRecord
data class Word(val text: String, val count: Long)

data class PlainWord(val text: String)

class Lengths : JobDefinition {
    override fun define(job: JobBuilder) {
        job.readText().flatMap { it.split(" ") }.filter { it.isNotEmpty() }.map { it.length }.writeText()
    }
}

class Counts : JobDefinition {
    override fun define(job: JobBuilder) {
        job.readText().flatMap { it.split(" ") }.keyBy { it.lowercase() }.count().writeText()
    }
}

class Rows : JobDefinition {
    override fun define(job: JobBuilder) {
        job.readText().flatMap { it.split(" ") }.map { Word(it, it.length.toLong()) }.distinct().writeText()
    }
}

/** Uses property references, a join and an aggregate, whose types come from the lambdas. */
class Totals : JobDefinition {
    override fun define(job: JobBuilder) {
        val words = job.readText().flatMap { it.split(" ") }.map { Word(it, 1) }
        val longest = words.keyBy(Word::text).mapValues { it.text.length.toLong() }.reduce { a, b -> maxOf(a, b) }
        words.keyBy { it.text }
            .aggregate(Word::class.java) { all -> all.sum(Word::count) }
            .keyBy(Word::text)
            .join(longest)
            .map { total, length -> Word(total.text, total.count * length) }
            .values()
            .writeText()
    }
}

class PlainRows : JobDefinition {
    override fun define(job: JobBuilder) {
        job.readText().map { PlainWord(it) }.distinct().writeText()
    }
}

/** Runs jobs that are written in Kotlin. The arguments are the masters and a working directory. */
fun main(args: Array<String>) {
    val words = Files.writeString(Path.of(args[1], "words"), "raft oh\nraft\n")
    Jangada.embedded().use { runJobs(it, words) }
    Jangada.connect(args[0]).use { runJobs(it, words) }
}

fun runJobs(jangada: Jangada, words: Path) {
    fun <R : Any> collect(job: Class<out JobDefinition>, result: Class<R>) = jangada.collect(Job.of(job).input(words), result)

    println("> lengths: " + collect(Lengths::class.java, Int::class.javaObjectType).sorted())
    println("> counts: " + collect(Counts::class.java, Word::class.java).sortedBy { it.text })
    println("> rows: " + collect(Rows::class.java, Word::class.java).sortedBy { it.text })
    println("> totals: " + collect(Totals::class.java, Word::class.java).sortedBy { it.text })
    println("> plain: " + collect(PlainRows::class.java, PlainWord::class.java).sortedBy { it.text })
}
