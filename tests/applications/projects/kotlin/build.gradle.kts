plugins {
    kotlin("jvm") version "2.3.21"
    application
}

repositories {
    maven(providers.gradleProperty("repository").get())
    mavenCentral()
}

dependencies {
    implementation("dev.jangada:jangada-embedded:${property("jangadaVersion")}")
}

java {
    targetCompatibility = JavaVersion.VERSION_17
}

kotlin {
    compilerOptions.jvmTarget = org.jetbrains.kotlin.gradle.dsl.JvmTarget.JVM_17
}

application {
    mainClass = "com.example.ApplicationKt"
}
